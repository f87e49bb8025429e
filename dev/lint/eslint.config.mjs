import js from "@eslint/js";
import globals from "globals";

const WEB = "**/src/main/resources/web/**/*.js";

export default [
  js.configs.recommended,
  { files: [WEB], languageOptions: { globals: { ...globals.browser, echarts: "readonly" } } },
  { ignores: [WEB], languageOptions: { globals: globals.node } },
  {
    rules: {
      eqeqeq: ["error", "always", { null: "ignore" }],
      curly: ["error", "multi-line"],
      "no-eval": "error",
      "no-multi-assign": "error",
      "no-nested-ternary": "error",
      "no-unused-expressions": "error",
      "no-var": "error",
      "prefer-const": "error",
      // Browser globals with these names would hide a missing variable.
      "no-restricted-globals": [
        "error",
        "close",
        "event",
        "length",
        "name",
        "open",
        "parent",
        "status",
        "top",
      ],
      // Text from a payload must never be parsed as HTML.
      "no-restricted-properties": [
        "error",
        ...["innerHTML", "outerHTML", "insertAdjacentHTML"].map((property) => ({
          property,
          message: "Use element() from dom.js.",
        })),
      ],
    },
  },
];
