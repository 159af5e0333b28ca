<configuration>
  <!-- Standard output holds the one line that names the address; a line break in a message cannot forge a log line. -->
  <property name="message" value="%replace(%msg){'[\p{Cc}\p{Cf}\x{2028}\x{2029}]', '_'}"/>
  <!-- Nor can one in the text of an exception: only a line of the log begins with a digit. -->
  <property name="trace" value="%replace(%ex){'(?!\t|\r?\n)[\p{Cc}\p{Cf}\x{2028}\x{2029}]|(?m)^(?=\d)', '_'}"/>
  <property name="ids" value="%replace( %kvp{NONE}){' \z', ''}"/>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSS'Z', UTC} %-5level %logger{24} ${message}${ids}%n${trace}</pattern>
    </encoder>
  </appender>
  <turboFilter class="dev.agwp.server.telemetry.HangUps"/>
  <logger name="agwp" level="info"/>
  <logger name="dev.agwp" level="info"/>
  <!-- It warns of every resource that is registered as an instance, and then serves it. -->
  <logger name="org.glassfish.jersey.internal.inject.Providers" level="error"/>
  <!-- It warns of how the generated messages say @Valid, which the generator of the contract decides. -->
  <logger name="org.hibernate.validator.internal.metadata.aggregated.CascadingMetaDataBuilder" level="error"/>
  <!-- They tell once more, with a trace for each connection, what the server says in a line: that the database is away, or its disk full. -->
  <logger name="org.apache.ibatis.executor.BaseExecutor" level="error"/>
  <logger name="com.zaxxer.hikari.pool.ProxyConnection" level="error"/>
  <root level="warn">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
