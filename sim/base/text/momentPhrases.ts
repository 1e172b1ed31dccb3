/** The English labels of the event markers on the web UI's timeline. */
export const MOMENTS = {
  'moment.vote': 'vote for {candidate} in epoch {epoch}',
  'moment.leader': 'leader of epoch {epoch}: {votes} of {known} {known|vote|votes}',
  'moment.odown': '+odown {name}: {agreeing} {agreeing|agrees|agree}, quorum {quorum}',
  'moment.epoch': 'current epoch {current}, config epoch {config}',
  'moment.promoted': 'became a primary',
  'moment.demoted': 'became a replica of {primary}',
  'moment.full-sync': 'full sync: {id} from {offset}',
  'moment.partial-sync': 'partial resync: {id} from {offset}',
  'moment.ok': 'ok {node} {detail}',
  'moment.down': 'down {node} {detail}',
  'moment.pfail': 'pfail {node}',
  'moment.fail': 'fail {node} {detail}',
  'moment.recovered': 'recovered {node} {detail}',
  'moment.election': 'election {node} {detail}',
  'moment.exit': 'exit {status}',
  'moment.violation': '{check}: {detail}',
} as const;
