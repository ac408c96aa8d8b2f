// follow.js NAME: runs Ganache on port 8545, and mines up to the height of the lab's chain, as a node imports blocks.
// The files HOST-lag and HOST-NAME-stalled hold it back. While the file `closed` exists, its port refuses connections.
const fs = require('fs');
const ganache = require('/run/lab/shared/node_modules/ganache');
const host = require('os').hostname();
const path = name => `/run/lab/shared/chain/${name}`;
const number = name => (fs.existsSync(path(name)) ? Number(fs.readFileSync(path(name), 'utf8')) : 0);
let server = null;
const call = (method, ...params) => server.provider.request({method, params});

async function follow() {
  if (fs.existsSync(path('closed'))) {
    await server?.close();
    server = null;
  } else {
    if (server === null) {
      server = ganache.server({logging: {quiet: true}, wallet: {totalAccounts: 1}});
      await server.listen(8545, '127.0.0.1');
    }
    const target = number(`${host}-${process.argv[2]}-stalled`) || number('height') - number(`${host}-lag`);
    const blocks = target - Number(await call('eth_blockNumber'));
    if (blocks > 0) await call('evm_mine', {blocks});
  }
  setTimeout(follow, 1000);
}
follow();
