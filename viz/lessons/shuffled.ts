/** The same items in a random order; each order is equally likely. `random` returns numbers in [0, 1). */
export const shuffled = <Item>(items: readonly Item[], random: () => number = Math.random): readonly Item[] => {
  const rest = [...items];
  return items.flatMap(() => rest.splice(Math.floor(random() * rest.length), 1));
};
