package http

import "github.com/swaggest/swgui"

// makeAccessible gives the API browser what screen readers need, and colours with enough contrast.
func makeAccessible(config *swgui.Config) {
	config.AppendHead = browserStyle
	config.PrependHTML = `<main><h1 class="unseen">API reference</h1>`
	config.AppendHTML = `</main>` + browserLabels
	config.SettingsUI = map[string]string{"plugins": browserPlugins}
}

const browserStyle = `<style>
.unseen { position: absolute; clip-path: inset(50%); margin: 0 }
.swagger-ui .info .title small { background: #555b66 }
.swagger-ui .info .title small.version-stamp { background: #4a6800 }
.swagger-ui .info a { color: #1a5fb4 }
.swagger-ui .btn.authorize { color: #1b6b45; border-color: #1b6b45 }
.swagger-ui .opblock.opblock-get .opblock-summary-method { background: #1a5fb4 }
.swagger-ui .opblock.opblock-post .opblock-summary-method { background: #1b6b45 }
.swagger-ui .opblock.opblock-patch .opblock-summary-method { background: #0b6b66 }
.swagger-ui .opblock.opblock-put .opblock-summary-method { background: #8a4b00 }
.swagger-ui .opblock.opblock-delete .opblock-summary-method { background: #b3261e }
</style>`

// browserLabels names the choice of servers, and puts the document's title below the page's own heading. Both appear once a document is loaded.
const browserLabels = `<script>
new MutationObserver(() => {
  document.querySelector("#servers:not([aria-label])")?.setAttribute("aria-label", "Server");
  document.querySelector(".info h1:not([aria-level])")?.setAttribute("aria-level", "2");
}).observe(document.body, { childList: true, subtree: true });
</script>`

// browserPlugins shows the path of a route as text, because it stands inside a button. It also removes the dark mode, which
// the colours above do not suit.
const browserPlugins = `[SwaggerUIBundle.plugins.DownloadUrl, () => ({ components: { DarkModeToggle: () => null }, wrapComponents: {
  DeepLink: (Link, { React }) => (props) => props.path.includes("/") ? React.createElement("span", null, props.text) : React.createElement(Link, props),
} })]`
