package example.trap;

import jakarta.persistence.EntityManager;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;

@Component
public class JpaProcedureStore {
    @Autowired
    EntityManager em;

    public void reset() {
        em.createStoredProcedureQuery("close_accounts").execute();
    }
}
