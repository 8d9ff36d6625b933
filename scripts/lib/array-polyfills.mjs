// Debian 12's gjs embeds SpiderMonkey 102, which lacks these ES2023 methods. Every supported browser has them, so only
// the comparison of JavaScript engines loads this file.
const polyfills = {
  findLast(matches) {
    const index = [...this.keys()].reverse().find((each) => matches(this[each], each, this));
    return index === undefined ? undefined : this[index];
  },
  toReversed() {
    return [...this].reverse();
  },
  toSorted(compare) {
    return [...this].sort(compare);
  },
  with(index, item) {
    const copy = [...this];
    copy.splice(index, 1, item);
    return copy;
  },
};

for (const [name, value] of Object.entries(polyfills)) {
  if (!(name in Array.prototype)) Object.defineProperty(Array.prototype, name, { value });
}
