// The extension points of the web page. An application's script runs before app.js, and assigns
// the members that it wants to override.

export const plugin = {
  // Pages

  /** The page that is shown if the URL has no page parameter. */
  homePage: "pipeline",
  /** Maps the names of former pages to the pages that now have their content. */
  movedPages: new Map(["data", "alerts", "system"].map((page) => [page, "pipeline"])),
  /**
   * The tabs that have no panels. Each value is a function show(content, org, isOutdated) that
   * resolves to the tab's subtitle.
   */
  tabs: new Map(),
  /**
   * The pages about a single object. Each value is { subject, cards }, where subject is the URL
   * parameter with the object's key, and cards(org) resolves to [title, cards].
   */
  objectPages: new Map(),
  /** Returns the URL for a "kind:key" link whose kind has no object page, or null. */
  objectLink: (/* kind, key */) => null,
  /** Further filters, each { name, sqlName, label, title, plural, choices, before }. filters.js describes them. */
  filters: [],

  // Organisations

  /** Receives the response of /api/choices. Returns whether the page must be built again. */
  adaptTo: (/* choices */) => false,
  isHidden: (/* page */) => false,
  /** Orders the cards of the Pipeline page that are not panels. */
  orderCards: (cards) => cards,
  /** Returns the card in front of which a panel is inserted, or null to append it. */
  cardAfter: (/* panel */) => null,
  noDataText: "No data yet. Run “hookline connect SENDER ORGANISATION” or “hookline demo”.",
  /**
   * An optional function show(content, choices, isOutdated) that renders the page for an
   * organisation without events.
   */
  showFirstStep: null,

  // Panels and tables

  /** An optional replacement for panelCard of panel.js. */
  panelCard: null,
  /** Returns whether the first panel of a page appears without waiting for the others. */
  appearsEarly: (/* panel */) => false,
  /** Returns a function that draws a row's cell of column i from several columns, or null. */
  compoundCells: (/* table, i */) => null,
  isPartOfCompoundCell: (/* columns, column */) => false,
  isInCsv: (/* column */) => true,
  /** Returns the header of column i in a CSV file, or null for its label and unit. */
  csvHeader: (/* columns, i */) => null,
};
