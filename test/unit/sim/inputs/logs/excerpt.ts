/** Test helper that analyses a few lines of a single log. */
import { analysed } from '../../../../gate/logs/collectors.ts';

export const [A, B, C] = ['a', 'b', 'c'].map((letter) => letter.repeat(40));
export const PRIMARY = 'master shop 10.0.0.1 6379';

/** Analyses lines of the form `SECOND ROLE MESSAGE`, and returns the incidents, their text and the timeline rows. */
export const reportOf = (...lines: readonly string[]) => {
  const text = lines.map((line) =>
    line.replace(
      /^(\S+) (\w) /,
      (_, second: string, role) => `7:${role} 03 Mar 2025 02:11:${second.padStart(2, '0')}.000 * `,
    ),
  );
  const { incidents, timeline } = analysed({ 'x.log': text.join('\n') }).report;
  return {
    incidents,
    text: incidents.flatMap(({ statements }) => statements.map((one) => one.text)).join(' '),
    rows: timeline.map((row) => row.text),
  };
};
