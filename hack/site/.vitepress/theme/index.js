import theme from 'vitepress/theme'
import Diagram from './Diagram.vue'
import './style.css' // after the styles that it changes

export default {
  extends: theme,
  enhanceApp({ app }) {
    app.component('Diagram', Diagram)
  },
}
