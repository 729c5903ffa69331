import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { defineConfig } from 'vitepress'

const repository = 'https://git.ryuvia.com/niklas/terdut-operator'
const pages = 'pages' // what pages.mjs has collected

const groups = {
  Start: ['README.md', ...docs('concepts', 'platform', 'install', 'upgrade', 'neighbours', 'gitops')],
  'On-call': docs('getting-started-terdut', 'databases', 'on-call', 'alert-sources', 'credentials', 'deletion-and-restore', 'migration'),
  Services: docs('getting-started-steward', 'services', 'applications', 'routes', 'day-two', 'rollouts', 'monitoring', 'rules', 'adopt', 'backups', 'drills', 'nodes', 'isolation'),
  Sandboxes: docs('getting-started-tend', 'apps', 'promotions'),
  Operate: docs('troubleshooting', 'kubectl-plugin', 'tenancy-and-security', 'performance'),
  Reference: [...new Set(['docs/reference/README.md', ...folder('docs/reference')]), 'charts/terdut-operator/README.md', 'docs/go-packages.md'],
  Contribute: ['CONTRIBUTING.md', 'docs/development/testing.md', 'docs/wire-assumptions.md', 'docs/decisions/README.md'],
}
// The title of a page is its first heading, but for these.
const titles = { 'README.md': 'Overview', 'charts/terdut-operator/README.md': 'Helm chart' }

const missing = folder('docs').filter(page => !Object.values(groups).flat().includes(page))
if (missing.length) throw new Error(`add ${missing} to a group in hack/site/.vitepress/config.mjs`)

function docs(...names) {
  return names.map(name => `docs/${name}.md`)
}

function folder(name) {
  return readdirSync(join(pages, name)).filter(file => file.endsWith('.md')).map(file => join(name, file))
}

function item(page) {
  return { text: titles[page] ?? readFileSync(join(pages, page), 'utf8').match(/^# (.+)/m)[1], link: '/' + page }
}

// anchorOf returns the anchor that Gitea and GitHub give to a heading.
function anchorOf(heading) {
  return heading.toLowerCase().replace(/[^\w -]/g, '').replaceAll(' ', '-')
}

// linkToRepository changes the links to files that are no pages. docs/docs_test.go checks that the files exist.
function linkToRepository({ tokens, env }) {
  for (const link of tokens.flatMap(token => token.children ?? []).filter(token => token.type === 'link_open')) {
    const href = link.attrGet('href')
    const file = join(dirname(env.relativePath), href)
    if (!/^(#|\w+:)/.test(href) && !existsSync(join(pages, file.split('#')[0]))) {
      link.attrSet('href', `${repository}/src/branch/main/${file}`)
    }
  }
}

// nameColumns gives each cell of a table the heading of its column, which style.css shows on a phone.
function nameColumns({ tokens }) {
  let columns, cell
  tokens.forEach(({ type }, i) => {
    if (type === 'thead_open') columns = []
    if (type === 'th_open') columns.push(tokens[i + 1].children.map(token => token.content).join(''))
    if (type === 'tr_open') cell = 0
    if (type === 'td_open') tokens[i].attrSet('data-column', columns[cell++])
  })
}

// drawDiagrams gives blocks of Mermaid to the component in theme/, which draws them as Gitea and GitHub do.
function drawDiagrams({ tokens }) {
  for (const token of tokens.filter(token => token.type === 'fence' && token.info === 'mermaid')) {
    token.type = 'html_block'
    token.content = `<Diagram source="${encodeURIComponent(token.content)}" />\n`
  }
}

export default defineConfig({
  title: 'terdut-operator',
  description: 'Documentation of terdut-operator',
  srcDir: pages,
  outDir: '../../bin/site',
  markdown: {
    anchor: { slugify: anchorOf },
    attrs: { disable: true }, // text in braces is text
    config(md) {
      md.core.ruler.push('link_to_repository', linkToRepository)
      md.core.ruler.push('name_columns', nameColumns)
      md.core.ruler.push('draw_diagrams', drawDiagrams)
    },
  },
  themeConfig: {
    search: { provider: 'local' },
    nav: [...['Start', 'Operate', 'Reference', 'Contribute'].map(text => ({ text, link: '/' + groups[text][0] })), { text: 'Source', link: repository }],
    sidebar: Object.entries(groups).map(([text, items]) => ({ text, items: items.map(item) })),
  },
})
