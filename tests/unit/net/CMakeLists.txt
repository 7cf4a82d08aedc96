cohort_add_test(tst_clock LABEL unit SOURCES tst_clock.cpp DEPS base net)
foreach(test tst_frame_decoder tst_handshake tst_paths tst_site_links tst_client_server tst_later_release tst_ring tst_ring_clients)
  cohort_add_test(${test} LABEL unit SOURCES ${test}.cpp DEPS base wire net)
endforeach()
cohort_add_test(tst_tls LABEL unit SOURCES tst_tls.cpp certificates.h DEPS base wire net
                EXTERNAL OpenSSL::SSL)
cohort_add_test(tst_session_resume LABEL unit SOURCES tst_session_resume.cpp DEPS base wire core net)
cohort_add_test(tst_certificate_loader LABEL unit SOURCES tst_certificate_loader.cpp DEPS base net)
