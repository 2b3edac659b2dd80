package example.trap;

import java.nio.charset.StandardCharsets;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.core.io.Resource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

@Component
public class LoadedScriptStore {
    @Autowired
    JdbcTemplate jdbc;

    @Value("classpath:sql/LoadedScript.sql")
    Resource script;

    public void reset() throws Exception {
        jdbc.execute(script.getContentAsString(StandardCharsets.UTF_8));
    }
}
