<?php
// Counts each request with phpredis. On the command line, it is the subscriber.

function connect(string $host, int $port): Redis
{
    $redis = new Redis();
    // BEGIN client
    $redis->pconnect($host, $port);
    // END client
    return $redis;
}

[$host, $port] = [getenv('REDIS_HOST'), (int) getenv('REDIS_PORT')];

if (PHP_SAPI === 'cli') {
    while ($argv[1] !== 'none') {
        try {
            $redis = connect($host, $port);
            $redis->setOption(Redis::OPT_READ_TIMEOUT, 5);
            if ($argv[1] === 'waits') {
                $redis->setOption(Redis::OPT_READ_TIMEOUT, -1);
            }
            $redis->subscribe(['news'], fn () => null);
        } catch (RedisException) {
            usleep(100_000);
        }
    }
    exit;
}

try {
    $redis = connect($host, $port);
    echo $redis->incr('visits');
} catch (RedisException $error) {
    if (str_contains($error->getMessage(), 'READONLY')) {
        $redis->close();
    }
    http_response_code(503);
    echo $error->getMessage();
}
