// Builds elements. Strings always become text nodes, so nothing that a member says can turn into markup.

function fill(element, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  element.append(...children.flat().filter((child) => child !== null && child !== false));
  return element;
}

export const html = (tag, attributes = {}, ...children) => fill(document.createElement(tag), attributes, children);

export const svg = (tag, attributes = {}, ...children) =>
  fill(document.createElementNS("http://www.w3.org/2000/svg", tag), attributes, children);

export const byId = (id) => document.getElementById(id);

export const badge = (tone, text) => html("span", { class: `badge ${tone}` }, text);

export const muted = (text) => html("span", { class: "muted" }, text);

// Changes only what differs, so that a selection, a tooltip or the focus survives an update.
function merge(old, wanted) {
  const [before, after] = [[...old.childNodes], [...wanted.childNodes]];
  after.forEach((node, i) => {
    if (i >= before.length) old.append(node);
    else if (before[i].isEqualNode(node)) return;
    else if (node.hasChildNodes() && before[i].cloneNode().isEqualNode(node.cloneNode())) merge(before[i], node);
    else before[i].replaceWith(node);
  });
  for (const node of before.slice(after.length)) node.remove();
}

export const show = (id, ...children) => merge(byId(id), html("div", {}, ...children));

// On a phone the rows become cards, and each cell shows its column's title.
export function table(columns, rows) {
  const kind = (column) => (column.isNumber ? "number" : "");
  const cell = (content, i) => html("td", { class: kind(columns[i]), "data-title": columns[i].title }, content);
  return html("table", {},
    html("thead", {}, html("tr", {}, columns.map((column) =>
      html("th", { scope: "col", class: kind(column), title: column.help ?? "" }, column.title)))),
    html("tbody", {}, rows.map((cells) => html("tr", {}, cells.map(cell)))));
}
