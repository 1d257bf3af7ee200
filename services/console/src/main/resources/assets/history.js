// The slider through the past. Without this script it is a plain form.
(() => {
  'use strict';
  // Each press of an arrow key is a change, so the slider waits for the last one.
  const PAUSE_MS = 600;
  let pending;

  const isSlider = element => element.id === 'moment';
  const isNow = slider => slider.dataset.endsNow === 'true' && slider.value === slider.max;
  const iso = seconds => new Date(seconds * 1000).toISOString().replace('.000Z', 'Z');

  function showProgress(form, isBusy) {
    form.setAttribute('aria-busy', isBusy);
    form.querySelector('.travel-wait').textContent = isBusy ? 'Reading the journal…' : '';
  }

  function go(slider) {
    const url = new URL(slider.form.action);
    const query = new URLSearchParams(new FormData(slider.form));
    if (isNow(slider)) {
      query.delete('at');
    } else {
      query.set('at', iso(slider.valueAsNumber));
    }
    url.search = query;
    if (url.search === location.search) return;
    showProgress(slider.form, true);
    location.assign(url);
  }

  document.addEventListener('input', ({ target }) => {
    if (!isSlider(target)) return;
    clearTimeout(pending);
    const local = iso(target.valueAsNumber + Number(target.dataset.offset));
    const text = isNow(target) ? 'now' : local.replace('T', ' ').replace('Z', '');
    target.setAttribute('aria-valuetext', text);
    target.form.querySelector('output').value = text;
  });

  document.addEventListener('change', ({ target }) => {
    if (!isSlider(target)) return;
    clearTimeout(pending);
    pending = setTimeout(() => go(target), PAUSE_MS);
  });

  document.addEventListener('click', event => {
    const link = event.target.closest('.travel a[href]');
    if (link && !event.ctrlKey && !event.metaKey && !event.shiftKey) showProgress(link.closest('form'), true);
  });

  // The browser's back button may show the page as it was left.
  addEventListener('pageshow', () => {
    document.querySelectorAll('.travel').forEach(form => showProgress(form, false));
  });
})();
