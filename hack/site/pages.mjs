// Collects the pages of the site in pages/: the Markdown of the repository as it is, and the front page.
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs'

const root = '../../'
const pages = 'pages/'

rmSync(pages, { recursive: true, force: true })
for (const name of ['README.md', 'CHANGELOG.md', 'CONTRIBUTING.md', 'charts/terdut-operator/README.md', 'docs']) {
  cpSync(root + name, pages + name, { recursive: true, filter: file => !file.endsWith('.go') })
}

// The front page is the beginning of the README beside its first manifest, and its Application below both.
const readme = readFileSync(root + 'README.md', 'utf8')
const [, intro, example, service] = readme.match(/(.*?)^## .*?\n(.*?^```yaml\n.*?^```)(.*?^```console\n.*?^```)/ms)
writeFileSync(pages + 'index.md', `---
layout: home
---
<div class="columns">
<div>

${intro}

[Overview](README.md) · [Install](docs/operate/install.md) · [Fields of an Application](docs/reference/Application.md)

</div>

<div>

${example}

</div>

</div>
${service}
`)
