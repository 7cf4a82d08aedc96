cohort_add_library(net LAYER net
  SOURCES
    channel_link.cpp channel_link.h
    channel_paths.cpp channel_paths.h
    client_server.cpp client_server.h
    death_watch.cpp death_watch.h
    dial.cpp dial.h
    CUT frame_connection.cpp frame_connection.h
    frame_decoder.cpp frame_decoder.h
    handshake.cpp handshake.h
    later_release.cpp later_release.h
    lease_page.cpp lease_page.h
    life_line.cpp life_line.h
    listener.cpp listener.h
    net_limits.h
    outgoing_bytes.h reconnect_backoff.h
    ring.cpp ring.h
    ring_memory.cpp ring_memory.h
    ring_port.cpp ring_port.h
    runtime.cpp runtime.h file_limit.h
    sealed_memory.h
    secure_layer.h
    short_turns.cpp short_turns.h
    site_links.cpp site_links.h site_links_parts.h CUT site_links_strangers.cpp
    tls.cpp tls.h certificate_loader.cpp certificate_loader.h credentials.cpp credentials.h
    unix_client_link.cpp unix_client_link.h
    workstation_link.cpp workstation_link.h
  DEPS base wire
  EXTERNAL Boost::headers OpenSSL::SSL Threads::Threads fmt::fmt)
