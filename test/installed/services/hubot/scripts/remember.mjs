/** A script that keeps a word in the robot's brain, which hubot-redis-brain saves. */
import brain from 'hubot-redis-brain';

// oxlint-disable-next-line import/no-default-export
export default (robot) => {
  brain(robot);
  robot.router.get('/remember/:word', (request, response) =>
    response.json(Boolean(robot.brain.set('word', request.params.word))),
  );
};
