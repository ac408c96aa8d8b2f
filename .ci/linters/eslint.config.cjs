const js = require("@eslint/js");

// `tsc --checkJs` finds undefined names, and knows those of browsers and of Node.
module.exports = [js.configs.recommended, { rules: { "no-undef": "off" } }];
