import { expect, test } from 'vitest';
import { ownerPlaces } from '../../../../viz/ui/palette.ts';

test("primaries have their colours in the order of first belief, and an address that is nobody's takes none", () => {
  const span = (
    primary: string | null,
    from: number,
  ): { readonly primary: string | null; readonly from: number; readonly to: number; readonly row: number } => ({
    primary,
    from,
    to: from + 1,
    row: 0,
  });
  const names = new Map([
    ['10.0.0.1:6379', 'n1'],
    ['n1:6379', 'n1'],
    ['10.0.0.2:6379', 'n2'],
  ]);
  const beliefs = [
    { believer: 's1', spans: [span('10.0.0.1:6379', 3), span('10.0.0.2:6379', 9)] },
    { believer: 'n2', spans: [span(':6379', 0), span(null, 1), span('n1:6379', 2)] },
  ];
  expect([...ownerPlaces(beliefs, (primary) => names.get(primary))]).toEqual([
    ['n1', 0],
    ['n2', 1],
  ]);
});
