/** Prints the digests of generated scripts, which it starts in reverse order, four at a time. */
import './noNetwork.ts';
import { generateScripts, runGenerated } from './generatedScripts.ts';

const scripts = [...generateScripts(Number(process.argv[2]), Number(process.argv[3]))].reverse();
const digests: string[] = [];
while (scripts.length > 0) {
  const runs = await Promise.all(scripts.splice(0, 4).map((script) => runGenerated(script)));
  digests.push(...runs.map(({ digest }) => digest));
}
process.stdout.write(JSON.stringify(digests.reverse()));
