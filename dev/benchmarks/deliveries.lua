-- The wrk script for `hookline bench gateway`. It posts the files request-1, request-2, … of the working directory
-- in turn, each time with a new delivery id. Arguments: a new UUID, and a connection's mean pause in milliseconds.
local requests, sent, head = {}, 0, nil

function init(args)
  head = "POST " .. wrk.path .. " HTTP/1.1\r\nX-GitHub-Delivery: " .. args[1]:sub(1, 24)
  pause = tonumber(args[2])
  local file = io.open("request-1", "rb")
  while file do
    table.insert(requests, file:read("*a"))
    file = io.open("request-" .. (#requests + 1), "rb")
  end
  if pause > 0 then
    delay = function() return math.random(0, 2 * pause) end
  end
end

function request()
  sent = sent + 1
  return head .. string.format("%012d\r\n", sent) .. requests[sent % #requests + 1]
end

function done(summary, latency)
  local errors = summary.errors
  if errors.connect + errors.read + errors.write + errors.status + errors.timeout > 0 then
    os.exit(1)
  end
  print(string.format('{"requests": %d, "perSecond": %f, "p99Millis": %f}',
    summary.requests, summary.requests * 1e6 / summary.duration, latency:percentile(99) / 1000))
end
