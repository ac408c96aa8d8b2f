# PostgreSQL behind HAProxy, configured as in docs/proxy.md. Only for the stack `drover`.
. "$LAB/database/postgresql.sh"
steps=(start switchover off return partition)
export STACK_METRICS=open LAB_BALANCER=127.0.0.1

start_balancer() {
  {
    sed -n "/^listen /,/^\`\`\`/{/\`\`\`/d;s/192.0.2.100/$LAB_BALANCER/;s/192.0.2/$SERVICE_NET/;p}" "$CHECKOUT/docs/proxy.md"
    echo "    server node3 $SERVICE_NET.3:5432"
  } >"$LAB_RUN/haproxy.cfg"
  in_client /usr/sbin/haproxy -D -f "$LAB_RUN/haproxy.cfg"
}
