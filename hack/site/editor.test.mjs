// Tests config/schemas with yaml-language-server, which most editors use for YAML. The test speaks to it as an editor does.
import assert from 'node:assert/strict'
import { fork } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { after, before, test } from 'node:test'

const root = new URL('../../', import.meta.url)
const read = path => readFileSync(new URL(path, root), 'utf8')
const modeline = kind => `# yaml-language-server: $schema=config/schemas/${kind.toLowerCase()}.schema.json\n`
// Without its catalogues, the server needs no network.
const settings = { yaml: { schemaStore: { enable: false }, kubernetesCRDStore: { enable: false, url: '' } } }

const server = fork(new URL('node_modules/yaml-language-server/bin/yaml-language-server', import.meta.url), ['--node-ipc'], { execArgv: [] })
const waiting = new Map() // by the ID of a request, or the URI of a document
let count = 0

const send = message => server.send({ jsonrpc: '2.0', ...message })
const answerTo = key => new Promise(resolve => waiting.set(key, resolve))

server.on('message', ({ id, method, params, result, error }) => {
  assert.ifError(error)
  if (method === 'textDocument/publishDiagnostics') waiting.get(params.uri)?.(params.diagnostics)
  else if (method === 'workspace/configuration') send({ id, result: params.items.map(item => settings[item.section] ?? {}) })
  else if (!method) waiting.get(id)(result)
})

function request(method, params) {
  send({ id: ++count, method, params })
  return answerTo(count)
}

// open opens a text as a file in the root of the repository. It returns the URI, and the marks as "line: message".
async function open(text) {
  const uri = new URL(`manifest-${++count}.yaml`, root).href
  send({ method: 'textDocument/didOpen', params: { textDocument: { uri, languageId: 'yaml', version: 1, text } } })
  const diagnostics = await answerTo(uri)
  return { uri, marks: diagnostics.map(({ range, message }) => `${text.split('\n')[range.start.line].trim()}: ${message}`) }
}

// ask sends a request about the place in a text that | marks.
async function ask(method, text) {
  const lines = text.slice(0, text.indexOf('|')).split('\n')
  const { uri } = await open(text.replace('|', ''))
  return request(method, { textDocument: { uri }, position: { line: lines.length - 1, character: lines.at(-1).length } })
}

async function completions(text) {
  const { items } = await ask('textDocument/completion', text)
  return items.map(item => item.label)
}

before(async () => {
  await request('initialize', { processId: process.pid, rootUri: root.href, capabilities: {} })
  send({ method: 'initialized', params: {} })
})
after(() => server.kill())

// kindOf returns the kind of a document of the operator, or undefined.
function kindOf(document) {
  const isOurs = /^apiVersion: (terdut\.ryuvia\.com|platform\.steward\.sh|tendtech\.io)\//m.test(document)
  return isOurs ? document.match(/^kind: (\w+)/m)[1] : undefined
}

// The samples, each as a list of documents. Those of the operator begin with their modeline.
const samples = readdirSync(new URL('config/samples', root), { recursive: true })
  .filter(file => file.endsWith('.yaml'))
  .map(file => ({ file, documents: read('config/samples/' + file).split(/^---\n/m) }))
  .map(({ file, documents }) => ({ file, documents: documents.map(text => kindOf(text) ? modeline(kindOf(text)) + text : text) }))
  .filter(({ documents }) => documents.some(kindOf))

const shop = modeline('Application') + `apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: shop}
spec:
  team: payments
  owner: payments@example.com
`

test('all samples pass, also beside objects of other kinds', async () => {
  assert.notEqual(samples.length, 0)
  await Promise.all(samples.map(async ({ file, documents }) => {
    const { marks } = await open(documents.join('---\n'))
    assert.deepEqual(marks, [], `${file}: ${marks}`)
  }))
})

test('a misspelt field is marked in each kind', async () => {
  await Promise.all(readdirSync(new URL('config/schemas', root)).map(async file => {
    const kind = JSON.parse(read('config/schemas/' + file)).title
    const sample = samples.flatMap(({ documents }) => documents).find(text => kindOf(text) === kind && text.includes('\nspec:\n'))
    assert.ok(sample, `no sample has the kind ${kind}`)
    const { marks } = await open(sample.replace('\nspec:\n', '\nspec:\n  mispelt: 1\n'))
    assert.deepEqual(marks, ['mispelt: 1: Property mispelt is not allowed.'], `${kind}: ${marks}`)
  }))
})

test('mistakes within blocks and lists are marked', async () => {
  const mistakes = [
    ['workload: {image: a, replica: 2}', /Property replica is not allowed/],
    ['workers: [{name: mail, arg: [a]}]', /Property arg is not allowed/],
    ['workload: {image: a, env: {A: b}}', /Expected "array"/],
    ['workload: {replicas: 2}', /Missing property "image"/],
    ['workload: {image: a, resources: {limits: {memory: 512MB}}}', /Expected a quantity/],
    ['tier: production', /Valid values: "critical", "standard", "development"/],
    ['route: {hostnames: ["https://shop.example.com"]}', /Not in the expected form: hostnames lists the hostnames to route/],
  ]
  await Promise.all(mistakes.map(async ([line, want]) => {
    const { marks } = await open(`${shop}  ${line}\n`)
    assert.equal(marks.length, 1, `${line}: ${marks}`)
    assert.match(marks[0], want)
  }))
})

test('both spellings of a number pass, and so does what the API server adds', async () => {
  const stored = shop.replace('{name: shop}', '{name: shop, uid: a, generation: 1, creationTimestamp: null}')
  for (const version of ['17', '"17"']) {
    const { marks } = await open(`${stored}  database: {version: ${version}}\nstatus: {observedGeneration: 1}\n`)
    assert.deepEqual(marks, [])
  }
})

test('workload, its fields and values are completed', async () => {
  assert.ok((await completions(shop + '  work|\n')).includes('workload'))
  const fields = await completions(shop + '  workload:\n    image: a\n    |\n')
  for (const field of ['healthCheck', 'ports', 'replicas']) assert.ok(fields.includes(field), `${field} in ${fields}`)
  assert.deepEqual((await completions(shop + '  tier: |\n')).sort(), ['critical', 'development', 'standard'])
  assert.ok(!(await completions(shop + '|\n')).includes('status'))
})

test('a field shows its description and its default', async () => {
  const { contents } = await ask('textDocument/hover', shop + '  ti|er: critical\n')
  assert.match(contents.value.replaceAll('\\', ''), /tier describes how important the Application is/)
  const { items } = await ask('textDocument/completion', shop + '  tier: |\n')
  assert.deepEqual(items.filter(item => item.detail === 'Default value').map(item => item.label), ['standard'])
})
