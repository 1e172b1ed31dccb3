/**
 * Makes one mistake in `setUp`, and prints the errors. The process must end by itself.
 *
 *     node setUps.mjs MISTAKE
 */
import { postgres } from 'faultline/test';
import pg from 'pg';

const print = ({ message }) => console.log(message.split('\n', 1)[0]);
let pool;
const open = (connectionString) => (pool = new pg.Pool({ connectionString, allowExitOnIdle: true }));

const MISTAKES = {
  throws: (url) => open(url).query('TABLE missing'),
  'leaves a pool open': (url) => open(url).query('SELECT 1'),
  'waits for its own transaction': async (url) => {
    const client = await open(url).connect();
    await client.query('BEGIN');
    await pool.query('SELECT 1').finally(() => client.release());
  },
};

await postgres({ setUp: MISTAKES[process.argv[2]] })
  .then(() => pool.query('SELECT 2'))
  .catch(print);
