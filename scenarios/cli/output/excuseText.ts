/** Summarises the problems that a campaign tolerated: expected unavailability and known server defects. */
import type { ExcuseGroup } from '../../../sim/search/explore/campaignState.ts';
import { isEnglish, localize, translate } from '../../node/io/language.ts';
import { type Style, indent, plural, wrap } from '../../node/io/tables.ts';
import { KNOWN_DEFECT } from '../../../sim/search/explore/campaignRecord.ts';

const SEEDS_SHOWN_MAX = 12;

/** Formats a campaign's expected unavailability and tolerated known defects. Returns '' if there were none. */
export const excuseText = (style: Style, excuses: readonly ExcuseGroup[], verbose: boolean): string =>
  [
    stallsText(
      style,
      excuses.filter(({ check }) => check !== KNOWN_DEFECT),
      verbose,
    ),
    defectsText(
      style,
      excuses.filter(({ check }) => check === KNOWN_DEFECT),
    ),
  ]
    .filter((text) => text !== '')
    .join('\n');

const defectsText = (style: Style, defects: readonly ExcuseGroup[]): string =>
  defects.length === 0
    ? ''
    : [
        wrap(style, translate`These known defects were excused. With --no-excuses, the runs that meet them fail.`),
        ...defects.map(({ cause, detail, detailPhrase, count }) =>
          indent(
            wrap(
              style,
              `${cause.includes('#') ? `${cause}, ` : ''}${plural(count, 'run')}: ${localize(detailPhrase, detail)}`,
              2,
            ),
          ),
        ),
      ].join('\n');

const stallsText = (style: Style, excuses: readonly ExcuseGroup[], verbose: boolean): string =>
  excuses.length === 0
    ? ''
    : !verbose
      ? wrap(
          style,
          translate`Some runs stayed unavailable for ${plural(excuses.length, 'known reason')}; --verbose lists them.`,
        )
      : [
          style.colours.bold(translate`Expected unavailability`),
          ...excuses.flatMap(({ check, cause, label = cause, detail, detailPhrase, count, seeds }) => [
            indent(
              wrap(
                style,
                `${check}, ${plural(count, 'run')}${isEnglish() || detailPhrase === undefined ? `: ${label}` : ''}`,
                2,
              ),
            ),
            indent(indent(wrap(style, translate`first case: ${localize(detailPhrase, detail)}`, 2))),
            indent(indent(seedsText(count, seeds))),
          ]),
        ].join('\n');

const seedsText = (count: number, seeds: readonly number[]): string => {
  const shown = seeds.slice(0, SEEDS_SHOWN_MAX).join(', ');
  const changed = count - seeds.length;
  const parts = [
    ...(seeds.length === 0
      ? []
      : [
          seeds.length > SEEDS_SHOWN_MAX
            ? translate`seeds ${shown}, … (use --json for all)`
            : translate`seeds ${shown}`,
        ]),
    ...(changed === 0 ? [] : [plural(changed, 'mutated plan')]),
  ];
  return parts.length < 2 ? parts.join('') : translate`${parts[0] ?? ''}, and ${parts[1] ?? ''}`;
};
