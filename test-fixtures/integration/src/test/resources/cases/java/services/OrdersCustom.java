package cases.services;

public interface OrdersCustom {
    int archive(long id);
}
