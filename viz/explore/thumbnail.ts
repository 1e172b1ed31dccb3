/** A thumbnail of a scenario's deployment, with icons for primaries, replicas and sentinels. */
import { type Topology, directiveOf } from '../../sim/model/topology/topology.ts';
import { svg } from '../ui/svg.ts';

const STEP = 15;
/** The maximum number of icons. A larger deployment ends in an ellipsis. */
const SHOWN_MAX = 14;

export const thumbnail = ({ processes, machines, cluster }: Topology): SVGSVGElement => {
  const present = processes.filter(
    ({ machine }) => machines.find(({ name }) => name === machine)?.pod?.isSpare !== true,
  );
  const data = present.filter(({ kind }) => kind === 'redis');
  const primaries =
    cluster === undefined
      ? Math.max(
          1,
          data.filter((process) => directiveOf(process, 'replicaof') === null && process.entrypoint === undefined)
            .length,
        )
      : (cluster.parts?.filter(({ kind }) => kind === 'primary').length ??
        Math.floor(cluster.create.length / (cluster.replicas + 1)));
  const signs = [
    ...data.map((_, index) => (index < primaries ? 'primary' : 'replica')),
    ...present.filter(({ kind }) => kind === 'sentinel').map(() => 'sentinel'),
  ];
  const shown = signs.length > SHOWN_MAX ? [...signs.slice(0, SHOWN_MAX - 1), 'further'] : signs;
  return svg(
    'svg',
    { class: 'thumbnail', width: shown.length * STEP + 2, height: STEP, 'aria-hidden': 'true' },
    ...shown.map((sign, index) => {
      const x = index * STEP + 8;
      if (sign === 'further') return svg('path', { class: sign, d: `M${x - 5} 8h12` });
      return sign === 'sentinel'
        ? svg('path', { class: sign, d: `M${x - 6.5} 7.5q6.5 -8 13 0q-6.5 8 -13 0m5.5 0h2` })
        : svg('circle', { class: sign, cx: x, cy: 7.5, r: 5.5 });
    }),
  );
};
