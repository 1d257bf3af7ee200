// Keeps a page current from the stream that its body names, and marks the page as old when that stream falls silent.
//
// Events of the stream:
//   changed   one element with an id, which takes the place of the page's element of that id
//   tick      each second, after the changes; its data may be the age of the log in milliseconds
// A new stream first sends every part of the page.
(() => {
  'use strict';

  const OLD_AFTER_MS = 5000;
  const RETRY_MS = 1000;
  // A browser has six connections to a server. So many windows keep one; the others take turns with short streams.
  const LASTING_STREAMS = 3;

  const url = document.body.dataset.stream;
  if (!url) {
    return;
  }
  const byId = id => document.getElementById(id);

  // One clock may stand still while the device sleeps, the other may be set back: believe the one that ran further.
  const moment = () => ({ steady: performance.now(), wall: Date.now() });
  const since = then => Math.max(performance.now() - then.steady, Date.now() - then.wall);

  const loaded = moment();
  let heard = loaded;
  let heardCurrent = loaded;
  let lost = false;
  let loggedOut = false;
  let connection = null;
  let retry = 0;

  // Ages

  const received = new WeakMap();

  function span(ms) {
    const s = Math.floor(ms / 1000);
    const two = (large, unit, small, smallUnit) => `${large} ${unit}` + (small ? ` ${small} ${smallUnit}` : '');
    if (s < 10) return `${(Math.floor(ms / 100) / 10).toFixed(1)} s`;
    if (s < 60) return `${s} s`;
    if (s < 3600) return two(Math.floor(s / 60), 'min', s % 60, 's');
    if (s < 86400) return two(Math.floor(s / 3600), 'h', Math.floor(s % 3600 / 60), 'min');
    return two(Math.floor(s / 86400), 'd', Math.floor(s % 86400 / 3600), 'h');
  }

  function write(element, text) {
    if (element && element.textContent !== text) element.textContent = text;
  }

  // An age that is renewed all the time, as that of a heartbeat, grows only while the page is old.
  function countAges() {
    const old = byId('verdict')?.hasAttribute('data-old');
    for (const age of document.querySelectorAll('[data-age]')) {
      let passed = since(received.get(age) ?? loaded);
      if (age.hasAttribute('data-renewed')) passed = old ? Math.min(passed, since(heardCurrent)) : 0;
      const ms = Number(age.dataset.age) + passed;
      write(age, span(passed && ms >= 1000 ? ms - ms % 1000 : ms));
    }
  }

  // Updates: change only what differs, so that focus, selection, typed text and open details stay.

  const isSame = (a, b) => a.nodeName === b.nodeName && (a.id || '') === (b.id || '');

  function isInUse(element) {
    const slider = element.matches('.travel') && element.querySelector('input[type=range]');
    if (slider) return slider.matches(':active') || slider.value !== slider.defaultValue;
    return element.hasAttribute('data-keep') || element.matches('details[open]')
      || element.matches('input, textarea') && element.value !== element.defaultValue;
  }

  function morph(node, next) {
    if (node.nodeType !== Node.ELEMENT_NODE) {
      if (node.nodeValue !== next.nodeValue) node.nodeValue = next.nodeValue;
      return;
    }
    // A closed "why?" keeps the answer that it has loaded.
    if (isInUse(node) || node.matches('.events details, noscript')) return;
    for (const name of node.getAttributeNames()) {
      if (!next.hasAttribute(name)) node.removeAttribute(name);
    }
    for (const { name, value } of next.attributes) {
      if (node.getAttribute(name) !== value) node.setAttribute(name, value);
    }
    if (node.matches('input')) node.value = node.defaultValue;
    if (node.hasAttribute('data-age')) received.set(node, moment());
    morphChildren(node, next);
  }

  function morphChildren(parent, next) {
    const wanted = new Set([...next.children].map(child => child.id));
    // What is being read stays, also when newer entries have pushed it off the list.
    const isRead = node => node.matches?.('.events > li:has(details[open]), .events > li:focus-within');
    const kept = new Map();
    const unnamed = [];
    for (const child of [...parent.childNodes]) {
      if (!child.id) unnamed.push(child);
      else if (wanted.has(child.id)) kept.set(child.id, child);
      else if (!isRead(child)) child.remove();
    }
    const children = [...next.childNodes].map(child => {
      const index = child.id ? -1 : unnamed.findIndex(node => isSame(node, child));
      const present = child.id ? kept.get(child.id) : index < 0 ? null : unnamed.splice(index, 1)[0];
      if (present && isSame(present, child)) {
        morph(present, child);
        return present;
      }
      present?.remove();
      if (child.nodeType === Node.ELEMENT_NODE) {
        [child, ...child.querySelectorAll('[data-age]')].forEach(age => received.set(age, moment()));
      }
      return child;
    });
    unnamed.forEach(node => node.remove());
    let place = parent.firstChild;
    for (const child of children) {
      if (child === place) place = place.nextSibling;
      else parent.insertBefore(child, place);
    }
  }

  function swap(html) {
    const template = document.createElement('template');
    template.innerHTML = html;
    const focused = document.activeElement;
    for (const next of [...template.content.children]) {
      const present = byId(next.id);
      if (present) {
        morph(present, next);
        window.htmx?.process(present);
      }
    }
    // A row that changes its place loses the focus.
    if (focused?.isConnected && focused !== document.activeElement) focused.focus({ preventScroll: true });
  }

  // The page's own age

  const whenHeard = () => new Date(heard.wall).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'long' });

  function showTab() {
    const verdict = byId('verdict');
    if (!verdict) return;
    if (verdict.dataset.title) document.title = verdict.dataset.title + document.body.dataset.titleEnd;
    const tone = verdict.matches('.unknown') ? '-old' : verdict.matches('.bad') ? '-bad'
      : verdict.matches('.warn') ? '-warn' : '';
    // The plain icon is never green: no other can be loaded from a console that is down.
    const icon = `/assets/icon${tone}.svg`;
    if (byId('icon').getAttribute('href') !== icon) byId('icon').setAttribute('href', icon);
  }

  function showLost() {
    const verdict = byId('verdict');
    if (!verdict) return;
    verdict.classList.remove('ok', 'warn', 'bad');
    verdict.classList.add('unknown');
    Object.assign(verdict.dataset, { old: 'page', state: 'old', title: 'Not known' });
    write(byId('sentence'), loggedOut ? 'Not known: your session has ended.' : 'Not known: this page gets no updates.');
    const detail = byId('detail');
    write(detail, `Below is what the console last sent, on ${whenHeard()}. Guests may have stopped or moved since. `
      + (loggedOut ? '' : 'The page keeps trying to reach the console.'));
    if (loggedOut) {
      detail?.append(Object.assign(document.createElement('a'), { href: '/login', id: 'login', text: 'Log in again' }));
    }
    showTab();
  }

  function check() {
    if (!lost && since(heard) >= OLD_AFTER_MS) {
      lost = true;
      showLost();
      // Only a new stream sends the sentence again.
      if (connection?.hasTicked) reconnect(0);
    }
    if (connection && since(connection.heard) >= OLD_AFTER_MS) reconnect(0);
  }

  function tick(logAge) {
    heard = moment();
    lost = false;
    if (!byId('verdict')?.hasAttribute('data-old')) heardCurrent = heard;
    const age = byId('log-age')?.querySelector('[data-age]');
    if (age && /^\d+$/.test(logAge)) {
      age.dataset.age = logAge;
      received.set(age, heard);
    }
    showTab();
    countAges();
  }

  // The stream

  // Resolves to the function that gives the turn back, or to null if other windows hold all lasting streams.
  async function takeLastingStream() {
    for (let i = 0; navigator.locks && i < LASTING_STREAMS; i++) {
      const release = await new Promise(resolve => navigator.locks
        .request(`holdfast-stream-${i}`, { ifAvailable: true }, lock => lock ? new Promise(resolve) : resolve(null))
        .catch(() => resolve(null)));
      if (release) return release;
    }
    return null;
  }

  function disconnect() {
    clearTimeout(retry);
    connection?.source?.close();
    connection?.release?.();
    connection = null;
  }

  function reconnect(afterMs) {
    disconnect();
    if (!document.hidden && !loggedOut) retry = setTimeout(connect, afterMs);
  }

  async function connect() {
    const mine = connection = { heard: moment() };
    mine.release = await takeLastingStream();
    if (mine !== connection) {
      mine.release?.();
      return;
    }
    const source = mine.source = new EventSource(url);
    let changes = [];
    // The first changes wait for their tick, so that a page never looks current when it is only half so.
    source.addEventListener('changed', event => {
      if (mine.hasTicked) swap(event.data);
      else changes.push(event.data);
    });
    source.addEventListener('tick', event => {
      changes.forEach(swap);
      changes = [];
      mine.hasTicked = true;
      mine.heard = moment();
      tick(event.data);
      if (!mine.release) reconnect(RETRY_MS);
    });
    source.addEventListener('error', () => {
      if (source.readyState === EventSource.CLOSED) askWhyRefused();
      reconnect(RETRY_MS);
    });
  }

  // An EventSource does not tell the status of a refusal.
  async function askWhyRefused() {
    const signal = AbortSignal.timeout(OLD_AFTER_MS);
    const answer = await fetch(url, { redirect: 'manual', signal }).catch(() => null);
    answer?.body?.cancel();
    if (answer && (answer.type === 'opaqueredirect' || answer.status === 401 || answer.status === 403)) {
      loggedOut = lost = true;
      disconnect();
      showLost();
    }
  }

  function shownOrHidden() {
    // The person may have logged in again in another tab.
    if (!document.hidden) loggedOut = false;
    check();
    countAges();
    reconnect(0);
  }

  document.addEventListener('visibilitychange', shownOrHidden);
  window.addEventListener('pageshow', event => event.persisted && shownOrHidden());
  window.addEventListener('pagehide', disconnect);
  window.addEventListener('beforeprint', () => write(byId('stamp'), `As of ${whenHeard()}`));
  setInterval(check, 200);
  setInterval(() => document.hidden || countAges(), 1000);
  showTab();
  reconnect(0);
})();
