<!-- The users of the embedded ClickHouse, generated at every start from the migrations V*users.sql. -->
<clickhouse>
  <profiles>
    <default>
      <!-- See workloads.sql. -->
      <workload>unlimited</workload>
      <!-- Restore a ClickHouse server's defaults where those of the library differ. -->
      <implicit_select>0</implicit_select>
      <allow_introspection_functions>0</allow_introspection_functions>
    </default>
    <one_session><max_sessions_for_user>1</max_sessions_for_user></one_session>
{{profiles}}
  </profiles>
  <users>
    <!-- The library logs in as "default" with an empty password, to start the listener.
         It holds this user's only session, so nobody else can log in. -->
    <default>
      <password/>
      <profile>one_session</profile>
      <grants><query>GRANT SYSTEM LISTEN, CREATE RESOURCE, DROP RESOURCE, CREATE WORKLOAD, DROP WORKLOAD ON *.*</query></grants>
    </default>
{{users}}
  </users>
</clickhouse>
