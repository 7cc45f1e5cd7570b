import { defineConfig } from "vite";

export default defineConfig({
  json: { stringify: true },
  build: {
    target: "es2022",
    // The content security policy allows nothing inline.
    assetsInlineLimit: 0,
    reportCompressedSize: false,
    modulePreload: { polyfill: false },
  },
});
