# Counts each request with redis-rb.
require 'redis'
require 'webrick'

def connect(url = ENV.fetch('REDIS_URL'))
  # BEGIN client
  Redis.new(url: url, timeout: 30)
  # END client
end

def subscribe(redis, subscriber)
  if subscriber == 'waits'
    redis.subscribe('news') {}
  else
    redis.subscribe_with_timeout(5, 'news') {}
  end
rescue StandardError # redis-rb 6 can also raise the errors of redis-client here.
  sleep 0.1
ensure
  redis.close
end

subscriber = ARGV.fetch(0)
Thread.new { loop { subscribe(connect, subscriber) } } unless subscriber == 'none'

redis = connect
server = WEBrick::HTTPServer.new(BindAddress: '127.0.0.1', Port: Integer(ENV.fetch('PORT')), AccessLog: [])
server.mount_proc('/') do |_, response|
  response.body = redis.incr('visits').to_s
rescue Redis::BaseError => e
  redis.close if e.message.include?('READONLY')
  response.status = 503
  response.body = e.message
end
server.start
