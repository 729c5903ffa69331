<!-- Draws a diagram of Mermaid in the colours of the theme. Only pages with a diagram load the library. -->
<script setup>
import { useData } from 'vitepress'
import { onMounted, ref, useId, watch } from 'vue'

const props = defineProps({ source: String }) // encoded as a part of a URI
const { isDark } = useData()
const id = useId()
const svg = ref('')

async function draw() {
  try {
    const { default: mermaid } = await import('mermaid')
    mermaid.initialize({ startOnLoad: false, suppressErrorRendering: true, theme: isDark.value ? 'dark' : 'neutral' })
    svg.value = (await mermaid.render(`${id}-${isDark.value}`, decodeURIComponent(props.source))).svg
  } catch (error) {
    console.error(error)
    svg.value = 'This diagram cannot be drawn.'
  }
}

onMounted(() => watch(isDark, draw, { immediate: true }))
</script>

<template>
  <div class="diagram" v-html="svg" />
</template>
