<cib><configuration>
