// Encodes and decodes records with npm's clients of the schema registry; README.md beside this folder says how.

import { readFileSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'

const require = createRequire(import.meta.url)
const confluent = require('@confluentinc/schemaregistry')
const { SchemaRegistry } = require('@kafkajs/confluent-schema-registry')
const { create, createFileRegistry, createMutableRegistry } = require('@bufbuild/protobuf')
const { FieldDescriptorProto_Type: FieldType, FileDescriptorProtoSchema } = require('@bufbuild/protobuf/wkt')

const [url, action, folder, ...topics] = process.argv.slice(2)

// The second order has one field more, so it needs a new schema.
const ORDERS = [{ item: 'pear' }, { item: 'Äpfel', note: 'ripe' }]

const SCHEMAS = {
  AVRO: names => JSON.stringify({
    type: 'record', name: 'Order', namespace: 'shop', fields: names.map(name => ({ name, type: 'string', default: '' }))
  }),
  JSON: names => JSON.stringify({
    type: 'object', additionalProperties: false, properties: Object.fromEntries(names.map(name => [name, { type: 'string' }]))
  }),
  PROTOBUF: names => `syntax = "proto3"; package shop; message Order { ${names.map((name, at) => `string ${name} = ${at + 1};`).join(' ')} }`
}

function messageType (names) {
  const field = names.map((name, at) => ({ name, jsonName: name, number: at + 1, type: FieldType.STRING, label: 1 }))
  const file = create(FileDescriptorProtoSchema, {
    name: 'order.proto', package: 'shop', syntax: 'proto3', messageType: [{ name: 'Other' }, { name: 'Order', field }]
  })
  return createFileRegistry(file, () => undefined).getMessage('shop.Order')
}

function confluentClient (topic, type, settings) {
  const client = new confluent.SchemaRegistryClient({ baseURLs: [url] })
  const serde = (role, more) =>
    new confluent[type[0] + type.slice(1).toLowerCase() + role](client, confluent.SerdeType.VALUE, { ...settings, ...more })
  return {
    async encode (order, headers) {
      if (type === 'PROTOBUF') {
        const message = messageType(Object.keys(order))
        return serde('Serializer', { autoRegisterSchemas: true, registry: createMutableRegistry(message) })
          .serialize(topic, create(message, order), headers)
      }
      await client.register(`${topic}-value`, { schemaType: type, schema: SCHEMAS[type](Object.keys(order)) })
      return serde('Serializer', { useLatestVersion: true }).serialize(topic, order, headers)
    },
    decode: (value, headers) => serde('Deserializer').deserialize(topic, value, headers)
  }
}

function kafkajsClient (topic, type) {
  const registry = new SchemaRegistry({ host: url })
  return {
    async encode (order) {
      const { id } = await registry.register({ type, schema: SCHEMAS[type](Object.keys(order)) }, { subject: `${topic}-value` })
      return registry.encode(id, order)
    },
    decode: value => registry.decode(value)
  }
}

// Each record gets a new client, so that its schema comes from the registry and not from a cache.
function client (topic) {
  const [library, type] = topic.split('-')
  return library === 'kafkajs'
    ? kafkajsClient(topic, type)
    : confluentClient(topic, type, library === 'header' ? { schemaIdSerializer: confluent.HeaderSchemaIdSerializer } : {})
}

async function encode (topic) {
  const records = []
  for (const order of ORDERS) {
    const headers = {}
    const value = await client(topic).encode(order, headers)
    records.push({
      valueBase64: value.toString('base64'),
      headers: Object.entries(headers).map(([name, bytes]) => ({ name, valueBase64: bytes.toString('base64') }))
    })
  }
  return records
}

function decode (topic) {
  const bytes = ({ value, valueBase64 }) => valueBase64 ? Buffer.from(valueBase64, 'base64') : Buffer.from(value)
  return Promise.all(readFileSync(`${folder}/${topic}`, 'utf8').trim().split('\n').map(async line => {
    const record = JSON.parse(line)
    const headers = Object.fromEntries(record.headers.map(header => [header.name, bytes(header)]))
    const { item, note } = await client(topic).decode(bytes(record), headers)
    return { item, note }
  }))
}

for (const topic of topics) {
  const lines = await { encode, decode }[action](topic)
  writeFileSync(`${folder}/${topic}`, lines.map(line => JSON.stringify(line) + '\n').join(''))
}
