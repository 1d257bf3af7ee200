// Without access control, forms ask for a name. The browser keeps it for later sessions, until the person logs out.
(() => {
  'use strict';

  const KEY = 'holdfast-name';
  const field = document.querySelector('input[name=who]');

  // A browser may be set to refuse all storage.
  function stored(use) {
    try {
      return use(localStorage);
    } catch {
      return null;
    }
  }

  if (field) {
    field.value ||= stored(storage => storage.getItem(KEY)) ?? '';
    field.form.addEventListener('submit', () => stored(storage => storage.setItem(KEY, field.value.trim())));
  }
  document.getElementById('logout')?.addEventListener('submit', () => stored(storage => storage.removeItem(KEY)));
})();
