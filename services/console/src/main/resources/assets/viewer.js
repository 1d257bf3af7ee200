// Shows the screen or the serial line of a machine, and connects again whenever it has moved.
const box = document.getElementById('viewer');
const state = document.getElementById('viewer-state');
const SHORTEST_WAIT = 1000;
const LONGEST_WAIT = 15000;
let wait = SHORTEST_WAIT;

function connect(attach) {
  const {of, guest, token} = box.dataset;
  const socket = new WebSocket(`${location.origin.replace('http', 'ws')}/view/socket?${new URLSearchParams({of, guest, token})}`);
  const begun = performance.now();
  socket.binaryType = 'arraybuffer';
  socket.addEventListener('message', () => {
    box.toggleAttribute('data-connected', true);
    state.textContent = 'Connected.';
  }, {once: true});
  socket.addEventListener('close', event => {
    box.toggleAttribute('data-connected', false);
    state.textContent = `Not connected: ${event.reason || 'the console does not answer, or your session has ended'}. Trying again.`;
    wait = performance.now() - begun > LONGEST_WAIT ? SHORTEST_WAIT : Math.min(1.3 * wait, LONGEST_WAIT);
    setTimeout(() => connect(attach), wait);
  });
  attach(socket);
}

async function screen() {
  const {default: RFB} = await import('/assets/novnc/core/rfb.js');
  let session;
  document.getElementById('ctrl-alt-del').addEventListener('click', () => session.sendCtrlAltDel());
  connect(socket => {
    session = new RFB(box, socket);
    session.scaleViewport = true;
    session.addEventListener('connect', () => session.focus());
  });
}

async function serial() {
  const {Terminal} = await import('/assets/xterm/lib/xterm.js');
  const terminal = new Terminal({screenReaderMode: true});
  let line;
  terminal.open(box);
  terminal.focus();
  terminal.onData(keys => box.hasAttribute('data-connected') && line.send(new TextEncoder().encode(keys)));
  connect(socket => {
    line = socket;
    socket.addEventListener('message', event => terminal.write(new Uint8Array(event.data)));
  });
}

box.addEventListener('keydown', event => {
  if (event.ctrlKey && event.code === 'BracketRight') {
    event.stopPropagation();
    document.getElementById('main').focus();
  }
}, true);

(box.dataset.of === 'screen' ? screen() : serial()).catch(error => {
  state.textContent = `The viewer did not load (${error.message}). A Holdfast that was built without npm has none: use 'guest console'.`;
});
