// Collects the pages of the site in pages/: the Markdown of the repository as it is, a page with the fields of each
// kind, and the front page.
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { parse } from 'yaml'

const root = '../../'
const pages = 'pages/'

rmSync(pages, { recursive: true, force: true })
for (const name of ['README.md', 'CONTRIBUTING.md', 'charts/terdut-operator/README.md', 'docs']) {
  cpSync(root + name, pages + name, { recursive: true, filter: file => !file.endsWith('.go') })
}

mkdirSync(pages + 'reference')
for (const name of readdirSync(root + 'config/crd').filter(name => name.includes('_'))) {
  const { spec } = parse(readFileSync(root + 'config/crd/' + name, 'utf8'))
  writeFileSync(`${pages}reference/${spec.names.kind}.md`, reference(spec))
}

// The front page is the beginning of the README beside its manifest.
const [intro, example] = readFileSync(root + 'README.md', 'utf8').split(/(^```yaml\n.*?^```)/ms)
writeFileSync(pages + 'index.md', `---
layout: home
---
<div class="columns">
<div>

${intro}

[Overview](README.md) · [Install](docs/install.md) · [Fields of an Application](reference/Application.md)

</div>

${example}

</div>
`)

function reference({ group, names, scope, versions: [version] }) {
  const schema = version.schema.openAPIV3Schema
  const { spec, status } = schema.properties
  const common = rules(schema) + rules(spec)
  return `---
pageClass: reference
outline: 2
---
# ${names.kind}

${text(schema.description)}

\`${group}/${version.name}\`, short name \`${names.shortNames}\`, ${scope === 'Cluster' ? 'in no namespace' : 'in a namespace'}

${fields('spec', spec, names.singular)}
${status ? fields('status', status, names.singular) : ''}
${common && `## Rules\n\n${common}`}`
}

// fields returns the fields of an object, each with those below it.
function fields(path, schema, kind) {
  const all = Object.entries(schema.properties ?? {})
  // Our descriptions begin with the name of the field, as `make lint` wants it. Those of Kubernetes do not.
  if (!all.every(([name, field]) => field.description?.startsWith(name))) {
    return `The fields are those of Kubernetes: \`kubectl explain ${kind}.${path.replaceAll('[]', '')}\`\n`
  }
  return all.map(([name, field]) => {
    const below = `${path}.${name}${field.items ? '[]' : ''}`
    const facts = [type(field), schema.required?.includes(name) && '**required**', ...limits(field), ...limits(field.items ?? {})]
    return `
${path.includes('.') ? '###' : '##'} ${text(`${path}.${name}`)}

${facts.filter(Boolean).join(' · ')}

${text(field.description)}

${rules(field)}${rules(field.items ?? {})}
${fields(below, field.items ?? field, kind)}`
  }).join('')
}

function type(schema) {
  if (schema.items) return `list of ${type(schema.items)}`
  if (schema.additionalProperties) return `map of ${type(schema.additionalProperties)}`
  return schema['x-kubernetes-int-or-string'] ? 'integer or string' : schema.type
}

function limits(schema) {
  return [
    'default' in schema && `default \`${JSON.stringify(schema.default)}\``,
    schema.enum && `values \`${schema.enum.map(value => JSON.stringify(value)).join(', ')}\``,
    range(schema.minimum, schema.maximum, ''),
    range(schema.minLength, schema.maxLength, ' characters'),
    range(schema.minItems, schema.maxItems, ' entries'),
    range(schema.minProperties, schema.maxProperties, ' entries'),
    schema.pattern && `\`${schema.pattern}\``,
  ]
}

function range(min, max, unit) {
  if (max === undefined) return min === undefined ? '' : `at least ${min}${unit}`
  return min === undefined ? `at most ${max}${unit}` : `${min} to ${max}${unit}`
}

function rules(schema) {
  return (schema['x-kubernetes-validations'] ?? []).map(rule => `- ${text(rule.message)}\n`).join('')
}

// text escapes what Markdown would take as markup.
function text(plain) {
  return plain.replace(/[*_<[\]]/g, '\\$&')
}
