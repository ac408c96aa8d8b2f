// follow.js NAME: reports the newest block of the lab's chain, as ICON does on port 9000, or for `validator` as CometBFT does on 26657.
// The files HOST-lag and HOST-NAME-stalled hold it back. While the file `closed` exists, its port refuses connections.
const fs = require('fs');
const http = require('http');
const host = require('os').hostname();
const path = name => `/run/lab/shared/chain/${name}`;
const number = name => (fs.existsSync(path(name)) ? Number(fs.readFileSync(path(name), 'utf8')) : 0);
let server = null;
let height = 1;

function answer(request, response) {
  const micros = Number(fs.readFileSync(path('times'), 'utf8').split('\n')[height - 1]);
  const result = {height, time_stamp: micros, sync_info: {latest_block_time: new Date(micros / 1000).toISOString()}};
  response.setHeader('Connection', 'close');
  request.resume().on('end', () => response.end(JSON.stringify({jsonrpc: '2.0', id: 1, result})));
}

function follow() {
  if (fs.existsSync(path('closed'))) {
    server?.close();
    server = null;
  } else {
    server ??= http.createServer(answer).listen(process.argv[2] === 'validator' ? 26657 : 9000, '127.0.0.1');
    height = Math.max(height, number(`${host}-${process.argv[2]}-stalled`) || number('height') - number(`${host}-lag`));
  }
  setTimeout(follow, 1000);
}
follow();
