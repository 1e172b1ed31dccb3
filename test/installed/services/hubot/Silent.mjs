/** An adapter for no chat. */
import { Adapter } from 'hubot';

class Silent extends Adapter {
  async run() {
    this.emit('connected');
  }
}

// oxlint-disable-next-line import/no-default-export
export default { use: (robot) => new Silent(robot) };
