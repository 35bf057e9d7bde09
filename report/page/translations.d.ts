// translations.js is not a file: page.go generates it from internal/base/i18n/zh/report-page-js.po.

/** The Chinese of each message of the page, by its English text. */
export const CHINESE: Record<string, string>;
