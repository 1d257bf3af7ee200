// Uploads an ISO image. It stays only a little ahead of the nodes, so that neither browser nor console holds the file.
const PIECE = 64 * 1024;
const AHEAD = 4 * 1024 * 1024;
const READ = 1024 * 1024;
const [form, input, who, start, cancel, bar, count, result] =
  ['', '-file', '-who', '-start', '-cancel', '-progress', '-sent', '-result'].map(id => document.getElementById(`upload${id}`));

const mebibytes = bytes => `${(bytes / 2 ** 20).toFixed(bytes < 10 * 2 ** 20 ? 1 : 0)} MiB`;
const keepPage = event => event.preventDefault();

function busy(isBusy) {
  start.disabled = input.disabled = isBusy;
  cancel.hidden = bar.hidden = count.hidden = !isBusy;
  (isBusy ? addEventListener : removeEventListener)('beforeunload', keepPage);
}

function say(tone, lines) {
  result.className = `notice stack ${tone}`;
  result.hidden = false;
  result.replaceChildren(...lines.map(line => Object.assign(document.createElement('p'), {textContent: line})));
  busy(false);
}

function upload(file) {
  const query = new URLSearchParams({name: file.name, bytes: file.size, token: form.dataset.token, who: who?.value ?? ''});
  const socket = new WebSocket(`${location.origin.replace('http', 'ws')}/isos/socket?${query}`);
  const notes = [];
  let offered = 0;
  let sending = Promise.resolve();

  function end(tone, text) {
    socket.onclose = socket.onmessage = null;
    socket.close();
    say(tone, [...text.split('\n'), ...notes]);
  }

  async function sendUpTo(limit) {
    while (offered < limit && socket.readyState === WebSocket.OPEN) {
      const bytes = new Uint8Array(await file.slice(offered, offered + READ).arrayBuffer());
      for (let at = 0; at < bytes.length; at += PIECE) socket.send(bytes.subarray(at, at + PIECE));
      offered += READ;
    }
  }

  function progress(sent) {
    Object.assign(bar, {max: file.size, value: sent});
    cancel.hidden = sent === file.size;
    count.textContent = sent === file.size ? 'Waiting for the nodes to confirm it.'
      : `${mebibytes(sent)} of ${mebibytes(file.size)}. Keep this page open.`;
    sending = sending.then(() => sendUpTo(Math.min(file.size, sent + AHEAD)))
      .catch(error => end('bad', `The file cannot be read: ${error.message}`));
  }

  socket.onmessage = ({data}) => {
    const [, kind, text] = data.match(/^(\w+) (.*)$/s);
    if (kind === 'sent') progress(Number(text));
    else if (kind === 'note') notes.push(text);
    else end(kind === 'failed' ? 'bad' : notes.length ? 'warn' : 'ok', text);
  };
  socket.onclose = () => end('bad', 'The connection to the console was cut, or your session has ended. Unless the list shows the image, upload it again.');
  cancel.onclick = () => end('', 'The upload is cancelled.');
  result.hidden = true;
  bar.removeAttribute('value');
  count.textContent = 'Asking the nodes.';
  busy(true);
}

form.addEventListener('submit', event => {
  event.preventDefault();
  upload(input.files[0]);
});
busy(false);
