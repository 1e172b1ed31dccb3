/** A custom property, which every run of `scenarios/short.json` violates. */
export const property = ({ ledger }) => (ledger.acknowledged > 1 ? `n1 acknowledged ${ledger.acknowledged} writes; one was allowed` : null);
