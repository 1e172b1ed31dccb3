/** Korean: container platforms and DNS. */
export const platformsKorean: Readonly<Record<string, string>> = {
  'assuming a swarm, because of {0}: it restarts services without a restart policy after 5 s; for docker compose, set restart: "no"':
    '{0} 때문에 스웜으로 가정함: 스웜은 재시작 정책이 없는 서비스를 5초 뒤에 다시 시작함. docker compose라면 restart: "no"를 지정할 것',
};
