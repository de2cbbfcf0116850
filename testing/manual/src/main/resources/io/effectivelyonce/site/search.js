// Finds passages by their words. Rare words count more, so a pasted message finds its passage whatever names and numbers it contains.
// Words that are also in the passage's heading count twice, and words in the page's title one and a half times.
function find(query, passages, most = 12) {
  const words = new Set(query.toLowerCase().match(/[\p{L}\p{N}_.]*[\p{L}\p{N}_]/gu) ?? []);
  const scores = passages.map(() => 0);
  for (const word of words) {
    const isIn = matcher(word);
    const found = passages.flatMap((passage, at) => (isIn(whole(passage)) ? [at] : []));
    const worth = Math.log(1 + passages.length / found.length);
    for (const at of found) {
      const { heading, page } = passages[at];
      scores[at] += worth * (1 + isIn(heading.toLowerCase()) + isIn(page.toLowerCase()) / 2);
    }
  }
  return passages
    .map((passage, at) => ({ passage, score: scores[at] / Math.log(200 + whole(passage).length) }))
    .filter(({ score }) => score > 0)
    .sort((one, other) => other.score - one.score)
    .slice(0, most)
    .map(({ passage }) => passage);
}

// A short word counts only where a word begins, or RDS would find "records". A longer one also finds the end of a class's name.
function matcher(word) {
  const pattern = new RegExp((word.length > 3 ? '' : '(?<!\\p{L})') + word.replaceAll('.', '\\.'), 'u');
  return (text) => pattern.test(text);
}

function whole(passage) {
  return (passage.whole ??= `${passage.page} ${passage.heading} ${passage.text}`.toLowerCase());
}

// Browsers that support text fragments scroll to the passage itself, others to its heading.
function address(passage) {
  const begin = passage.text.split('\n')[0].split(' ').slice(0, 6).join(' ');
  return `${passage.address}:~:text=${encodeURIComponent(begin).replaceAll('-', '%2D')}`;
}

function entry(passage, root) {
  const link = document.createElement('a');
  link.href = root + address(passage);
  const place = document.createElement('strong');
  place.textContent = passage.heading === passage.page ? passage.page : `${passage.page} › ${passage.heading}`;
  const text = document.createElement('span');
  text.textContent = passage.text;
  link.append(place, text);
  const item = document.createElement('li');
  item.append(link);
  return item;
}

if (typeof document !== 'undefined') {
  const root = document.body.dataset.root;
  const search = document.getElementById('search');
  const input = search.querySelector('input');
  const list = search.querySelector('ol');
  const show = () => list.replaceChildren(...find(input.value, globalThis.passages ?? []).map((each) => entry(each, root)));
  search.hidden = false;
  // the menu is longer than the window, and would otherwise hide the entries of the last pages
  const menu = document.querySelector('nav');
  menu.scrollTop = (menu.querySelector('[aria-current]')?.offsetTop ?? 0) - menu.clientHeight / 2;
  input.addEventListener('input', show);
  input.addEventListener('focus', () => {
    // loaded as a script, because browsers refuse requests for data to pages that are opened from a folder
    const texts = document.createElement('script');
    texts.src = `${root}passages.js`;
    texts.addEventListener('load', show);
    document.head.append(texts);
  }, { once: true });
  document.addEventListener('keydown', (event) => {
    if (event.key === 'Escape') {
      list.replaceChildren();
    } else if (event.key === '/' && document.activeElement !== input) {
      event.preventDefault();
      input.focus();
    }
  });
}
