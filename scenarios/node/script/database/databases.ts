/** Implements `sim.startDatabase`: serves prepared databases on the machines of one run. */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { MICROS_PER_SECOND, ms } from '../../../../engine/core/units.ts';
import type { KeepAliveTiming } from '../../../../engine/host.ts';
import type { Bytes, Connection } from '../../../../engine/index.ts';
import { passageLabel } from '../../../../sim/applications/traps/passage.ts';
import { FREE_TEXT, listOf } from '../../../../sim/base/schema/stored.ts';
import { isHealthy } from '../../../../sim/run/live/liveState.ts';
import type { SimProcess } from '../../../../sim/world/machine/simProcess.ts';
import { checkArgument, predicateField } from '../../../authoring/checkOptions.ts';
import type { Database } from '../../postgres/database.ts';
import type { AcceptedConnection, DatabaseServer, ServerHost } from '../../postgres/databaseServer.ts';
import { queryOnce } from '../../postgres/queryOnce.ts';
import { runOutsideScript } from '../../loop/context.ts';
import { type EventLoop, PHASE } from '../../loop/eventLoop.ts';
import { ANY_ADDRESS, type PeerEnd } from '../../loop/peers.ts';
import type { ScriptProcess } from '../../loop/scriptProcess.ts';
import type { StartedDatabase } from '../body/simulation.ts';
import type { Tasks } from '../body/tasks.ts';
import { databaseOf } from './postgres.ts';
import type { SqlGaps } from './sqlGaps.ts';
import { SqlLog } from './sqlLog.ts';

const PORT = 5432;
const WAIT_SECONDS_MAX = 30;
/** A client that is silent for this long, while others wait for its transaction, loses its connection. */
const PROBES: KeepAliveTiming = [ms(10_000), ms(5000), 3];
const PARAMETERS = listOf(predicateField('any value', () => true));

export class ScriptDatabases {
  readonly log: SqlLog = new SqlLog();
  private readonly loop: EventLoop;
  private readonly tasks: Tasks;
  private readonly servers: Map<Database, DatabaseServer> = new Map();
  private earlyWrite: string | null = null;

  constructor(loop: EventLoop, tasks: Tasks) {
    this.loop = loop;
    this.tasks = tasks;
  }

  get gaps(): SqlGaps {
    const waits = [...this.servers.values()].reduce((sum, server) => sum + server.waits, 0);
    return { waits, earlyWrite: this.earlyWrite };
  }

  async start(machine: string, prepared: unknown): Promise<StartedDatabase> {
    const { loop } = this;
    const database = databaseOf(prepared);
    if (this.servers.has(database))
      throw new ScenarioError(
        'sim.startDatabase: this database is already running; call postgres() once for each database of a test',
      );
    const simulated = this.tasks.reserve('sim.startDatabase', machine, 'database');
    const stream = loop.run.world.kernel.streams.named(`database/${machine}`);
    const server = runOutsideScript(() => database.serve(this.hostOf(simulated), (count) => stream.bytes(count)));
    this.servers.set(database, server);
    loop.atEnd(() => server.stop(), 'first');
    const { traps } = loop.run.world.applications;
    traps.observers.add((passage) => {
      if (passage.side === 'reply' && passage.machine === server.transactionClient && traps.mayHaveWritten(passage))
        this.earlyWrite ??= `${passageLabel(passage)} of '${passage.machine}'`;
    });
    await new Promise<void>((resolve) =>
      this.tasks.atEachStart(simulated, (process) => {
        process.peers.listen({ address: ANY_ADDRESS, port: PORT, isTls: false }, () => this.endOf(process, server));
        resolve();
      }),
    );
    return {
      url: `postgres://postgres@${machine}:${PORT}/postgres`,
      host: machine,
      port: PORT,
      query: (sql, parameters = []) => {
        checkArgument('query', 'sql', sql, FREE_TEXT);
        checkArgument('query', 'parameters', parameters, PARAMETERS);
        return runOutsideScript(() => queryOnce(database.backend, server, sql, parameters));
      },
    };
  }

  private hostOf({ name, machine }: SimProcess): ServerHost {
    const { loop } = this;
    const { run } = loop;
    return {
      waitSecondsMax: WAIT_SECONDS_MAX,
      nowMicros: () => run.nowMicros,
      wallMicros: () => Math.floor(machine.clock.wallMicros(run.nowMicros)),
      work: (micros, call) => void loop.schedule(micros, () => runOutsideScript(call)),
      tick: (call) => void loop.schedule(MICROS_PER_SECOND, () => runOutsideScript(call), PHASE.timers),
      isDisturbed: () => run.world.plan.active().includes(true) || !isHealthy(run.world),
      note: (sql) => this.log.add(name, sql),
      fail: (error) =>
        void loop.fail(Object.assign(error, { message: run.world.applications.secrets.redactor.text(error.message) })),
    };
  }

  private endOf(process: ScriptProcess, server: DatabaseServer): PeerEnd {
    let accepted: AcceptedConnection | null = null;
    const die = (): void => runOutsideScript(() => accepted?.end(true));
    const open = (connection: Connection): AcceptedConnection => {
      const { remoteAddress } = connection;
      const client = this.loop.run.world.applications.outside.find(
        ({ running }) => running.machine.address === remoteAddress,
      );
      process.cleanups.add(die);
      return server.accept({
        name: client?.name ?? remoteAddress,
        write: (data) => process.enter(() => connection.write(data.toString('latin1') as Bytes)),
        close: () => process.enter(() => (process.cleanups.delete(die), connection.close())),
        probe: (isOn) => process.enter(() => connection.keepAlive?.(...(isOn ? PROBES : ([ms(0)] as KeepAliveTiming)))),
      });
    };
    const end = (): void => runOutsideScript(() => accepted?.end());
    return {
      opened: (result) => void (accepted = typeof result === 'string' ? null : open(result)),
      handlers: {
        onData: (chunk) => runOutsideScript(() => accepted?.receive(chunk)),
        onWritable: () => {},
        onEnd: () => (end(), true),
        onClose: end,
      },
    };
  }
}
