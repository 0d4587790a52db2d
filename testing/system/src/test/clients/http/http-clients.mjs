// Uses records and queues over HTTP through a round-robin proxy; see ../README.md.
import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { once } from 'node:events'
import http from 'node:http'
import { pipeline } from 'node:stream'
import { promisify } from 'node:util'
import { EventSource } from 'eventsource'
import SwaggerClient from 'swagger-client'

const [topic, ...ports] = process.argv.slice(2)

// Each request goes to the next node, so a receipt is never settled where it was received.
let turn = 0
const proxy = http.createServer((request, response) => {
  const { method, url: path, headers } = request
  const upstream = http.request({ host: '127.0.0.1', port: ports[turn++ % ports.length], method, path, headers }, reply => {
    response.writeHead(reply.statusCode, reply.headers)
    pipeline(reply, response, () => {})
  })
  upstream.on('error', () => response.destroy())
  request.pipe(upstream)
})
await once(proxy.listen(0, '127.0.0.1'), 'listening')
const url = `http://127.0.0.1:${proxy.address().port}`

async function curl(path, type, body) {
  const { stdout } = await promisify(execFile)('curl', ['--silent', '--show-error', '--fail-with-body', '--noproxy', '*',
    '--header', `Content-Type: ${type}`, '--data-binary', body, url + path])
  return JSON.parse(stdout)
}

const { apis: { default: api } } = await SwaggerClient({ url: `${url}/openapi.json` })
const cluster = (await api.listClusters()).body.data[0].cluster_id
const writeV3 = (partition, text) => api.writeV3({ cluster, topic },
  { requestBody: { partition_id: partition, key: { type: 'STRING', data: 'v3' }, value: { type: 'STRING', data: text } } })

// A stream goes on at another node after its connection is cut, and neither skips nor repeats a record.
const events = new EventSource(`${url}/topics/${topic}/partitions/0/records`)
const streamed = []
events.addEventListener('message', event => streamed.push(JSON.parse(event.data).value.data))
async function streamedUpTo(count) {
  while (streamed.length < count) await once(events, 'message')
}
await streamedUpTo(1)
await curl(`/topics/${topic}/partitions/0`, 'application/vnd.kafka.json.v2+json',
  '{"records": [{"value": 12345678901234567890.10}]}')
await streamedUpTo(2)
proxy.closeAllConnections()
await curl(`/topics/${topic}/partitions/0`, 'application/vnd.kafka.text.v2+json', '{"records": [{"value": "while away"}]}')
await streamedUpTo(3)
events.close()
assert.deepEqual(streamed, ['native', '12345678901234567890.10', 'while away'])

await writeV3(1, 'one')
await writeV3(2, 'two')
const page = (await api.readRecords({ topic, partition: 0, offset: '1', max_records: 1 })).body
assert.deepEqual([page.records.length, page.next_offset, page.end_offset], [1, 2, 3])

// Each record is released once and then accepted, one at a time.
const group = topic
const settle = (verb, receipt) => api[verb]({ group }, { requestBody: { receipts: [receipt] } })
const deliveries = []
while (deliveries.length < 10) {
  const { records } = (await api.receive({ group }, { requestBody: { topic, timeout: 30000 } })).body
  assert.equal(records.length, 1)
  const [{ receipt, delivery_count: count, value }] = records
  deliveries.push(`${value.data} ${count}`)
  await settle('renew', receipt)
  await curl(`/queues/${group}/${count === 1 ? 'release' : 'accept'}`, 'application/json', JSON.stringify({ receipts: [receipt] }))
  await assert.rejects(settle('reject', receipt), { status: 409 })
}
assert.deepEqual(deliveries.sort(), [...streamed, 'one', 'two'].flatMap(each => [`${each} 1`, `${each} 2`]).sort())
assert.deepEqual((await api.receive({ group }, { requestBody: { topic, timeout: 0 } })).body.records, [])

proxy.close()
proxy.closeAllConnections()
