package dev.drover.model.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.format.InputException;
import dev.drover.format.xml.PrivateParameters;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.format.yaml.ClusterFileWriter;
import dev.drover.model.AgentId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which parameters are secret and how they are masked. */
class SecretsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "password",
        "passwd",
        "snmp_priv_passwd",
        "community",
        "secret_key",
        "api_token",
        "apikey",
        "access_key",
        "key",
        "pwd",
        "admin_pw",
        "hexadecimal_kg"
      })
  void recognizesSecretParameters(String name) {
    assertTrue(Secrets.isSecretName(name));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "login",
        "port",
        "password_script",
        "token_file",
        "credentials_file",
        "auth",
        "bypassed",
        "pwr",
        "fail-count-token-service#start_0"
      })
  void recognizesOtherParameters(String name) {
    assertFalse(Secrets.isSecretName(name));
  }

  @Test
  void masksLongerSecretsFirst() {
    assertEquals(
        "*** and ***, admin",
        Secrets.of(Map.of("password", "abc", "secret", "abc123", "token", "", "login", "admin"))
            .maskText("abc123 and abc, admin"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '#',
      value = {
        "fence_ipmilan --password=geheim --ip=x|fence_ipmilan --password=*** --ip=x",
        "fence_ipmilan --password geheim --ip x|fence_ipmilan --password *** --ip x",
        "run -e PG_PASSWORD=geheim -p 80|run -e PG_PASSWORD=*** -p 80",
        "--env PASSWORD=geheim|--env PASSWORD=***",
        "{\"api_token\" : \"ge heim\", \"a\": 1}|{\"api_token\" : \"***\", \"a\": 1}",
        "key: geheim|key: ***",
        "postgres://u:ge/he@im@db/x|postgres://u:***@db/x",
        "postgres://u@db:5432/x|postgres://u@db:5432/x",
        "https://geheim@git/x|https://***@git/x",
        "https://hooks.example/T1/geheim failed|https://hooks.example/*** failed",
        "https://api.example/bot123456:geheimgeheim/send|https://api.example/***",
        "http://localhost/server-status|http://localhost/server-status",
        "key_file=/k,password=geheim|key_file=/k,password=***",
        "`db_secret` of n1 is `ge heim`|`db_secret` of n1 is `***`",
        "password_script=/bin/x port=2|password_script=/bin/x port=2",
        "the password is wrong|the password is wrong",
        "from `/etc/n1.password`: expected a file|from `/etc/n1.password`: expected a file",
        "`password`: geheim or else|`password`: *** or else",
        "password: expected or else|password: *** or else",
      })
  void masksSettingsWithSecretNames(String text, String masked) {
    assertEquals(masked, Secrets.NONE.maskText(text));
  }

  @Test
  void parametersOfAgentWithoutMetadataArePrivate() throws InputException {
    Configuration configuration =
        ClusterFileReader.read(
                "{nodes: [a], resources: [{group: g, parameters: {pin: geheim}, members: [{primitive: p, agent: 'ocf:x:y', parameters: {user: ann}}]}]}",
                "c")
            .configuration();
    PrivateParameters isPrivate = new PrivateParameters();
    assertEquals(
        "*** ***",
        Secrets.of(configuration, List.of(Map.of("pwd", "word")), isPrivate)
            .maskText("geheim word"));
    assertTrue(isPrivate.test(AgentId.parse("ocf:x:y"), "user"));

    isPrivate.add(
        "ocf:x:y",
        "<resource-agent><parameters><parameter name='pin' private='1'/></parameters></resource-agent>");

    String masked =
        ClusterFileWriter.write(Secrets.replace(configuration, isPrivate, secret -> Secrets.MASK));
    assertTrue(masked.contains("pin: \"***\"") && masked.contains("user: ann"), masked);
  }
}
