/** A mock of the shop's payment service, and simulated users who place orders. */
interface World {
  request(asked: { url: string; method?: string; timeoutMs?: number }): Promise<{ status: number }>;
}

export const globals = { fetch: async (): Promise<Response> => new Response('paid') };

export const users = ({ request }: World): void => {
  const counts: Record<string, number> = {};
  setInterval(async () => {
    const answer = await request({ method: 'POST', url: '/orders', timeoutMs: 2000 }).then(
      ({ status }) => String(status),
      ({ name }: Error) => name,
    );
    counts[answer] = (counts[answer] ?? 0) + 1;
  }, 100);
  setTimeout(() => console.log(JSON.stringify(counts)), 10_000);
};
