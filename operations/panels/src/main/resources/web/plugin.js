// What the script of a ConsolePlugin may change. It runs before app.js, and assigns the members that it needs.

export const plugin = {
  // Pages

  /** The page of a URL that names none. */
  homePage: "pipeline",
  /** Former pages, and the pages that now have their content. */
  movedPages: new Map(["data", "alerts", "system"].map((page) => [page, "pipeline"])),
  /** Tabs without panels. Each is a show(content, org, isOutdated) that resolves to its subtitle. */
  tabs: new Map(),
  /** Pages about one object, each { subject, cards }: its URL parameter, and cards(org), which resolves to [title, cards]. */
  objectPages: new Map(),
  /** Returns the URL for a link such as "kind:key" that leads to no object page. */
  objectLink: (/* kind, key */) => null,
  /** Further filters, each { name, sqlName, label, title, plural, choices, before }. filters.js describes them. */
  filters: [],

  // Organisations

  /** Receives the response of /api/choices. Returns whether the page must be built again. */
  adaptTo: (/* choices */) => false,
  isHidden: (/* page */) => false,
  /** Orders the cards of the Pipeline page that are not panels. */
  orderCards: (cards) => cards,
  /** Returns the card before which a panel stands, or null for the end. */
  cardAfter: (/* panel */) => null,
  noDataText: "No data yet. Run “hookline connect SENDER ORGANISATION” or “hookline demo”.",
  /** An optional show(content, choices, isOutdated) for an organisation that has no event yet. */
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
